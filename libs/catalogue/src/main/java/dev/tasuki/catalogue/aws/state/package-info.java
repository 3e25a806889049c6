/**
 * Reads that send several requests to AWS and judge the answers, so that a runbook holds only its
 * decisions. They have no client: a worker gives them AWS, and {@code tasuki test} gives them the
 * answers of a case. Begin at {@link ComposedRead}.
 */
@NullMarked
package dev.tasuki.catalogue.aws.state;

import org.jspecify.annotations.NullMarked;
