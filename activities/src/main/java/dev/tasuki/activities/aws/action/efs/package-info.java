/** Changes to file systems of EFS. */
@NullMarked
package dev.tasuki.activities.aws.action.efs;

import org.jspecify.annotations.NullMarked;
