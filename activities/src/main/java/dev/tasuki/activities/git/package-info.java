/** Git itself, by JGit: repositories in memory, what a commit changed, and the commits of fixes. */
@NullMarked
package dev.tasuki.activities.git;

import org.jspecify.annotations.NullMarked;
