/** Follows a connection through security groups, network ACLs and route tables. */
@NullMarked
package dev.tasuki.activities.aws.action.path;

import org.jspecify.annotations.NullMarked;
