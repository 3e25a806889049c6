/**
 * What tickets, pipelines and pull requests share of GitHub's API. Enter by {@link
 * dev.tasuki.activities.systems.github.GithubRepository}.
 */
@NullMarked
package dev.tasuki.activities.systems.github;

import org.jspecify.annotations.NullMarked;
