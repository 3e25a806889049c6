@NullMarked
package dev.tasuki.protocol.policy;

import org.jspecify.annotations.NullMarked;
