// Installs missing packages and a supported Node. npm runs this before `npm start` and `npm test`,
// whose commands then find both in node_modules/.bin.
import { installMissingPackages } from './install.mjs';
import { ensureNode, unsupportedNodeMessage } from './node.mjs';

if (!installMissingPackages(process.cwd())) {
  console.error('The installation failed. See the messages above for the cause.');
  process.exit(1);
}
if (ensureNode(process.cwd()) === undefined) {
  console.error(unsupportedNodeMessage());
  process.exit(1);
}
