/**
 * What users, alerts and systems reach: authenticates, starts, decides, shows runs. No cloud
 * credentials come in.
 */
@NullMarked
// Its beans stay out of the other application, where a test has both on one class path.
@Configuration
@Requires(property = "micronaut.application.name", value = "tasuki-starter")
package dev.tasuki.starter;

import io.micronaut.context.annotation.Configuration;
import io.micronaut.context.annotation.Requires;
import org.jspecify.annotations.NullMarked;
