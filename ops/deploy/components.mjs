// Prints the CycloneDX list of a distribution: the one that Maven has made, and what Maven does not know of.
// Fails if it lacks a jar. Runs at the root of the project.
import { readFileSync, readdirSync } from 'node:fs';

/** @typedef {{ type: string, name: string, version: string, purl?: string, licenses?: object[] }} Component */

const CHARTS = 'lightweight-charts';

/** @returns {Component} the market page's library, which is kept among the sources. */
function chartLibrary() {
    const readme = `market-data-gateway/src/main/resources/static/vendor/${CHARTS}/README.md`;
    const version = readFileSync(readme, 'utf8').match(/@(\d[\d.]*)`/)?.[1];
    if (!version) {
        throw new Error(`${readme} names no version`);
    }
    const licenses = [{ license: { id: 'Apache-2.0' } }];
    return { type: 'library', name: CHARTS, version, purl: `pkg:npm/${CHARTS}@${version}`, licenses };
}

/** @type {{ metadata: { component: Component }, components: Component[] }} */
const list = JSON.parse(readFileSync('chaos-tests/target/bom.json', 'utf8'));
const drills = list.metadata.component;
list.metadata.component = { type: 'application', name: 'gavel', version: drills.version, licenses: drills.licenses };
list.components.push(drills, chartLibrary());

const missing = ['ops', 'chaos-tests']
    .flatMap((module) => readdirSync(`${module}/target/lib`))
    .filter((jar) => !list.components.some(({ name, version }) => jar.startsWith(`${name}-${version}`)));
if (missing.length > 0) {
    throw new Error(`the list of components lacks ${missing.join(', ')}`);
}
console.log(JSON.stringify(list, null, 2));
