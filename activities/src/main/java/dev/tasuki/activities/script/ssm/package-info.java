/** Runs scripts on EC2 instances through Systems Manager Run Command. Begin at {@link SsmPlace}. */
@NullMarked
package dev.tasuki.activities.script.ssm;

import org.jspecify.annotations.NullMarked;
