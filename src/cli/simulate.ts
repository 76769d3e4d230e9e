// Entry point of npm run simulate, which prints a simulation run as text or JSON.
import { printCommandResult } from './command-result.ts';
import { scenarioSearchFolders } from './simulate/find-scenario.ts';
import { runSimulateCommand } from './simulate/simulate-command.ts';

const context = { command: 'npm run --silent simulate --', folders: scenarioSearchFolders() };
printCommandResult(runSimulateCommand(process.argv.slice(2), context));
