/** Format versions of what gateways, the console and the command line store. */
package io.gavel.format;
