// CloudFront viewer request function (runtime cloudfront-js-2.0). It maps folder URLs to
// index.html, which S3 does not do below the root. A name with a dot is taken for a file; if it is
// a folder, such as the old URL /post.html, s3.sh uploads a redirect under that name.
function handler(event) {
  var request = event.request;
  var name = request.uri.split('/').pop();
  if (name === '') request.uri += 'index.html';
  else if (!name.includes('.')) {
    var query = request.rawQueryString();
    return {
      statusCode: 301,
      statusDescription: 'Moved Permanently',
      // The location is relative to the request, so it cannot redirect to another site.
      headers: { location: { value: './' + name + '/' + (query ? '?' + query : '') } },
    };
  }
  return request;
}
