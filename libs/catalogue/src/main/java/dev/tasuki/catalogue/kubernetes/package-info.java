/**
 * The contracts of the {@code kubernetes.*} actions, one class each with its input and output.
 * Those on nodes and on workloads are in {@code node} and {@code workload}.
 *
 * <p>Enter by {@link dev.tasuki.catalogue.StandardCatalogue}. No Kubernetes client comes in.
 */
@NullMarked
package dev.tasuki.catalogue.kubernetes;

import org.jspecify.annotations.NullMarked;
