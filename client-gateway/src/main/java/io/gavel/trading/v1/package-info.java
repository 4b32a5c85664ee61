/** The venue's own API, as docs/trading/V1.md and the OpenAPI document describe it. */
package io.gavel.trading.v1;
