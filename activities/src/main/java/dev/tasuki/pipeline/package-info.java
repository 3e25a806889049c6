/**
 * The hands for pipelines in GitHub Actions, GitLab and CodePipeline. Enter by {@link
 * dev.tasuki.pipeline.PipelineHand}.
 */
@NullMarked
package dev.tasuki.pipeline;

import org.jspecify.annotations.NullMarked;
