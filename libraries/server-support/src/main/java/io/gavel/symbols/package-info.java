/** What a symbol says about the assets of its instrument. */
package io.gavel.symbols;
