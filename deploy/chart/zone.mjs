/** Writes the zone of this pod's machine into a configuration file of Covey. Usage: node zone.mjs FILE */
import { readFile, writeFile } from "node:fs/promises";

const LABEL = "topology.kubernetes.io/zone";
const { NODE_NAME, TOKEN_FILE, KUBERNETES_SERVICE_HOST: host, KUBERNETES_SERVICE_PORT: port } = process.env;
const [, , file] = process.argv;

const url = `https://${host.includes(":") ? `[${host}]` : host}:${port}/api/v1/nodes/${NODE_NAME}`;
const token = (await readFile(TOKEN_FILE, "utf8")).trim();
const response = await fetch(url, { headers: { authorization: `Bearer ${token}` } });
if (!response.ok) throw new Error(`${url} returned ${response.status}: ${await response.text()}`);
const { metadata } = await response.json();
const zone = metadata.labels?.[LABEL];
if (zone === undefined) console.warn(`machine ${NODE_NAME} has no label ${LABEL}`);
await writeFile(file, JSON.stringify(zone === undefined ? {} : { zone }));
