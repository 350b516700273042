/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.netty;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;

import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Computes the HMAC with which one side of a connection proves that it knows the secret,
 * without revealing it.
 */
final class HandshakeProof {

	static final int SIZE = 32;

	private static final String ALGORITHM = "HmacSHA256";

	private HandshakeProof() {
	}

	/**
	 * Return the proof of one side.
	 * @param greeting the first message of the client, which contains a nonce
	 * @param challenge the nonce of the server
	 */
	static byte[] of(byte[] secret, Side side, byte[] greeting, byte[] challenge) {
		try {
			Mac mac = Mac.getInstance(ALGORITHM);
			mac.init(new SecretKeySpec(secret, ALGORITHM));
			mac.update((byte) side.ordinal());
			mac.update(greeting);
			return mac.doFinal(challenge);
		}
		catch (GeneralSecurityException ex) {
			throw new IllegalStateException(ex);
		}
	}

	static boolean isEqual(byte[] proof, byte[] expected) {
		return MessageDigest.isEqual(proof, expected);
	}

	/**
	 * The sides of a connection.
	 */
	enum Side {

		CLIENT, SERVER

	}

}
