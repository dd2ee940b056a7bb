// Must come first: the engine uses these globals while it loads.
import '../../shims/node-globals.ts';
import { removeWebApis } from '../../shims/remove-web-apis.ts';

export { start } from '../../play/task-engine.ts';

removeWebApis();
