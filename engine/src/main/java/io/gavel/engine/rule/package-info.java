/** What all other packages build on: the version of the rules, their bounds, and the errors that stop a node. */
package io.gavel.engine.rule;
