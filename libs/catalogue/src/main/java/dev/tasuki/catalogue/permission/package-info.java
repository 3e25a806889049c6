/** The Kubernetes roles that actions need. */
@NullMarked
package dev.tasuki.catalogue.permission;

import org.jspecify.annotations.NullMarked;
