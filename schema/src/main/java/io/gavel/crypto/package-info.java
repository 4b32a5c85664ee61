/** The JDK's cryptography, as the venue and its clients use it. */
package io.gavel.crypto;
