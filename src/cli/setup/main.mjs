// Installs missing packages. npm runs this before `npm start` and `npm test`.
import './require-node.mjs';
import { installMissingPackages } from './install.mjs';

if (!installMissingPackages(process.cwd())) {
  console.error('The installation failed. See the messages above for the cause.');
  process.exit(1);
}
