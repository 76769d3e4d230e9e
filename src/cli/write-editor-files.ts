// Generates the schemas and types for editors. prepare.mjs runs this file after an installation.
import { locateProjectContent, writeEditorFiles } from '#authoring';

writeEditorFiles(locateProjectContent());
