/** A market maker: it reads the ITCH feed, asks a strategy, checks each order, and sends it by the SDK's raw orders. */
package io.gavel.broker.maker;
