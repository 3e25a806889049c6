/**
 * What tickets and pipelines share of GitHub's REST API. Enter by {@link
 * dev.tasuki.activities.systems.github.GithubRepository}.
 */
@NullMarked
package dev.tasuki.activities.systems.github;

import org.jspecify.annotations.NullMarked;
