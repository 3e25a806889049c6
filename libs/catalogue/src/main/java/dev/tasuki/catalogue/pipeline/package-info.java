/**
 * The contracts of the actions on pipelines. Enter by {@link
 * dev.tasuki.catalogue.pipeline.RunPipeline}.
 */
@NullMarked
package dev.tasuki.catalogue.pipeline;

import org.jspecify.annotations.NullMarked;
