/** Files that anybody with a public key can write, and only the holder of its private key can read. */
package io.gavel.ops.seal;
