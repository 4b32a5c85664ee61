/** What a supervisor asks for: the audit trail of every order, and signs of abuse in it. */
package io.gavel.reporter.compliance;
