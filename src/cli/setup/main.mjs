// Installs missing packages and a supported Node. npm runs this before `npm start` and `npm test`,
// whose commands then find both in node_modules/.bin.
import { installMissingPackages } from './install.mjs';
import { canProvideNode, ensureNode, unsupportedNodeMessage } from './node.mjs';

/**
 * @param {string} message
 * @returns {never}
 */
function fail(message) {
  console.error(message);
  process.exit(1);
}

if (!canProvideNode(process.version)) fail(unsupportedNodeMessage());
if (!installMissingPackages(process.cwd()))
  fail('The installation failed. See the messages above for the cause.');
if (ensureNode(process.cwd()) === undefined) fail(unsupportedNodeMessage());
