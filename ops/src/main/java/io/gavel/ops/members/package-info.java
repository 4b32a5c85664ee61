/** Changes which machines a venue runs on. docs/internals/decisions/members.md says why each step is safe. */
package io.gavel.ops.members;
