/** Pull requests on GitHub, GitLab and Gitea. */
@NullMarked
package dev.tasuki.activities.git.pull;

import org.jspecify.annotations.NullMarked;
