/**
 * The operators' web application. A {@code View} describes a page and registers actions. The frame around it does
 * logon, roles, confirmation and audit, and one script in the browser draws every page.
 */
package io.gavel.ops.console;
