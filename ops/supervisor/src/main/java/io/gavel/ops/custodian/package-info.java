/** An example of a custodian, which the demo and the drills run. */
package io.gavel.ops.custodian;
