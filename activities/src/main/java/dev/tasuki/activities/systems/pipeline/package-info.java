/**
 * The handlers for pipelines in GitHub Actions, GitLab and CodePipeline. Enter by {@link
 * dev.tasuki.activities.systems.pipeline.PipelineHandler}.
 */
@NullMarked
package dev.tasuki.activities.systems.pipeline;

import org.jspecify.annotations.NullMarked;
