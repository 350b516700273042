/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.value;

import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

import org.springframework.util.ReflectionUtils;

import io.processhub.cluster.PayloadCodec;
import io.processhub.store.StoreCodec;
import io.processhub.value.Route.Codecs;

/**
 * Faults of a sender that {@link ValuePropertyTests} must find.
 */
enum PlantedFault {

	/**
	 * The JSON lacks the information that the declared types do not have.
	 */
	LOST_HINTS(Way.STORED_STATE, "changed: the class", StoreCodec.class, (codec, value) -> {
		String json = new String(codec.apply(value), StandardCharsets.UTF_8);
		return json.replaceFirst(",\"@types\":\\{.*}}\r", "}").getBytes(StandardCharsets.UTF_8);
	}),

	/**
	 * A list is reversed.
	 */
	CHANGED_ORDER(Way.REPLY_OR_STREAM_ITEM, "changed: the", PayloadCodec.class, (codec, value) -> {
		if (value instanceof ArrayList<?> list) {
			List<?> reversed = new ArrayList<>(list);
			Collections.reverse(reversed);
			return codec.apply(reversed);
		}
		return codec.apply(value);
	}),

	/**
	 * A map in access order is sent in insertion order, which {@code equals} cannot see.
	 */
	LOST_ACCESS_ORDER(Way.REPLY_OR_STREAM_ITEM, "changed: the order after a read", PayloadCodec.class,
			(codec, value) -> codec
				.apply((value instanceof LinkedHashMap<?, ?> map) ? new LinkedHashMap<>(map) : value)),

	/**
	 * A kind that the manual lists as kept is refused.
	 */
	NEEDLESS_REFUSAL(Way.REPLY_OR_STREAM_ITEM, "although the manual lists it as kept", PayloadCodec.class,
			(codec, value) -> {
				if (value instanceof Record) {
					throw new ValueRefusedException(value.getClass(), "it is a record", "Use a class");
				}
				return codec.apply(value);
			}),

	/**
	 * A refusal lacks its path.
	 */
	LOST_PATH(Way.STORED_STATE, "without a usable path", StoreCodec.class, (codec, value) -> {
		try {
			return codec.apply(value);
		}
		catch (ValueRefusedException ex) {
			throw new ValueRefusedException("", ex.getTypeName(), ex.getReason(), ex.getRemedy(), null);
		}
	});

	final Way way;

	final String symptom;

	private final Class<?> target;

	private final BiFunction<Function<@Nullable Object, byte[]>, @Nullable Object, byte[]> writer;

	PlantedFault(Way way, String symptom, Class<?> target,
			BiFunction<Function<@Nullable Object, byte[]>, @Nullable Object, byte[]> writer) {
		this.way = way;
		this.symptom = symptom;
		this.target = target;
		this.writer = writer;
	}

	Codecs plant(Codecs codecs) {
		return new Codecs(plant(codecs.wire(), PayloadCodec.class), plant(codecs.store(), StoreCodec.class));
	}

	private <T> T plant(T codec, Class<T> type) {
		return (type != this.target) ? codec : type
			.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] { type }, (proxy, method, arguments) -> {
				if (method.getReturnType() != byte[].class) {
					return ReflectionUtils.invokeMethod(method, codec, arguments);
				}
				return this.writer.apply((value) -> {
					arguments[0] = value;
					return (byte[]) ReflectionUtils.invokeMethod(method, codec, arguments);
				}, arguments[0]);
			}));
	}

}
