/** Stops zod from compiling schemas with `new Function`, which the page's policy forbids. Must load before any schema. */
Object.assign(globalThis, { __zod_globalConfig: { jitless: true } });
