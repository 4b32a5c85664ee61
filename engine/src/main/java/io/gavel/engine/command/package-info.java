/** What the handlers of admin commands share, whichever package they are in. */
package io.gavel.engine.command;
