// Whole Debian machines as test hosts: where this system can run them.
import { tmpdir } from 'node:os';
import { whyNoMachines } from '../../../ops/testbed/hosts/machine/base.ts';
import { needs } from '../../support/needs.ts';

export const hasMachines = (await whyNoMachines(tmpdir())) === undefined;
export const needsMachines = needs('machines', hasMachines);
