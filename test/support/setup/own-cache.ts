/**
 * Before every test file: keeps the CLI away from the user's cache, whose AWS packages would change what a function
 * finds. A test that installs some sets the variable again, to an empty folder.
 */
import { join } from 'node:path';

process.env.XDG_CACHE_HOME = join(__dirname, '..', '..', '..', 'node_modules', '.cache', 'tests');
