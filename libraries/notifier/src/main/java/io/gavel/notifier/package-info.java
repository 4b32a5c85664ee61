/** Tells people things by e-mail, Web Push and webhook, from queues in a database that processes may share. */
package io.gavel.notifier;
