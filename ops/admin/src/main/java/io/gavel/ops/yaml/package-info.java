/** YAML as people write it: every value stays the text that was typed, and knows its line. */
package io.gavel.ops.yaml;
