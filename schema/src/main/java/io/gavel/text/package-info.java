/** Reads the text files that people write, however their editor saved them. */
package io.gavel.text;
