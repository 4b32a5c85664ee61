/**
 * Questions to the venue, asked page by page, and the interfaces by which a client reaches all shards. Internal: may
 * change with any release.
 */
package io.gavel.client.query;
