/** Market data gateways that share their alerts, users who set them, and the naive model of their triggers. */
package io.gavel.chaos.alerts;
