/** Alert integrations and the limits of breakers in tasuki.yml. */
@NullMarked
package dev.tasuki.configuration.alert;

import org.jspecify.annotations.NullMarked;
