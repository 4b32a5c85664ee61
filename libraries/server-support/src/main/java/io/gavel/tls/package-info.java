/** Certificates, and the venue's own authority that signs them. */
package io.gavel.tls;
