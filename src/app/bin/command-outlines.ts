/** The source loads every command. The bundle replaces this module; see `scripts/build/precomputed-commands.ts`. */
import type { CommandOutlines } from '../cli/command-outline.ts';

export const commandOutlines: CommandOutlines = {};
