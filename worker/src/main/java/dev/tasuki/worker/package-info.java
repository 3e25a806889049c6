/**
 * The composition root of everything that acts: clients, handlers, policy, and the Temporal
 * workers.
 */
@NullMarked
// Its beans stay out of the other application, where a test has both on one class path.
@Configuration
@Requires(property = "micronaut.application.name", value = "tasuki-worker")
package dev.tasuki.worker;

import io.micronaut.context.annotation.Configuration;
import io.micronaut.context.annotation.Requires;
import org.jspecify.annotations.NullMarked;
