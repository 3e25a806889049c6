/**
 * What tickets and pipelines share of GitHub's REST API. Enter by {@link
 * dev.tasuki.github.GithubRepository}.
 */
@NullMarked
package dev.tasuki.github;

import org.jspecify.annotations.NullMarked;
