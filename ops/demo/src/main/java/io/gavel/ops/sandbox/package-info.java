/** The command that serves a sandbox to programs in any language, and the routes that steer it. */
package io.gavel.ops.sandbox;
