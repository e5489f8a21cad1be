// Entry point of `runbook-changes`.
import { launch } from './commands/launch.ts';
import { createProgram } from './commands/program.ts';

launch(createProgram());
