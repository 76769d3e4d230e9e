# yaml-language-server: $schema=../.editor/site.schema.json

# To use a setting, remove the "# " before it and enter your own value.
# The author guide on the site describes each key, at /authors/settings/.

# name: My cluster notes
# url: https://example.org/blog/
# feedAuthority: your-domain.org,2027 # Your domain and this year. Never change it after you publish.
# author: Your name
# authorType: person # Or organisation
# logo: logo.png # A square image in this folder. It must show on light and dark backgrounds.
# accentColour: '#7a2fa0' # Links and buttons
# darkAccentColour: '#d9a6f5'

# headerLinks:
#   - { title: About, url: /about/ } # Needs the file content/pages/about.md
# footerLinks:
#   - { title: Contact, url: 'mailto:you@example.org' }
# hiddenLinks: [playground, compare, troubleshoot] # No menu or button leads to these pages
# omit: [playground, compare, products, troubleshoot, author-guide, unused-embeds] # Not published

# tagline: The text after the name in the browser tab
# description: A summary for search engines and feeds.
# heading: The heading of the home page
# introduction: The text below that heading.
# firstArticle: high-availability-fundamentals
# archiveHeading: The heading of the Learn page
# footer: The text at the bottom of every page.
# shareImageFooter: The last line of the picture that social networks show

# language: en-GB
# articlesPerPage: 10
# titlesPerPage: 60
# articlesPerFeed: 40

# allowedSources: # Pages load nothing from other sites unless you list them here.
#   frame-src: [https://www.youtube-nocookie.com]
