/**
 * Fakes of GitHub and GitLab that hold real Git repositories, and really merge. Enter by {@link
 * dev.tasuki.sandbox.git.FakeGitServer}. They share no code with the handlers that they check.
 */
@NullMarked
package dev.tasuki.sandbox.git;

import org.jspecify.annotations.NullMarked;
