/** How gateways divide a venue's participants among themselves, so that none has to record all orders. */
package io.gavel.trading.groups;
