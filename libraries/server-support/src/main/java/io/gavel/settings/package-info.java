/** Reads what an operator sets: properties files, numbers, paths, sizes and times. */
package io.gavel.settings;
