/** Reads text: the files that people write, however their editor saved them, and the answers of servers. */
package io.gavel.text;
