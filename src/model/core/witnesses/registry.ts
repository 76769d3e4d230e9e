// Every type of witness. To add a type, describe it in its own file and export it here.
export { cloudWitness } from './cloud.ts';
export { diskWitness } from './disk.ts';
export { fileShareWitness } from './file-share.ts';
