/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.transport;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentMap;

import com.hazelcast.cluster.Member;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.IExecutorService;
import org.jspecify.annotations.Nullable;

import io.processhub.cluster.Lane;
import io.processhub.cluster.Registration;
import io.processhub.cluster.direct.Contacts;
import io.processhub.cluster.hazelcast.Batch;
import io.processhub.cluster.hazelcast.BatchTask;
import io.processhub.cluster.hazelcast.ContactReply;
import io.processhub.cluster.hazelcast.HubObjects;
import io.processhub.cluster.hazelcast.membership.InstanceMembership;
import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * Exchanges the details for direct connections through Hazelcast. The request is an empty
 * batch for a special hub id.
 */
public final class MemberContacts implements Contacts {

	/**
	 * The prefix of the hub id in a request, which cannot collide with the id of a real
	 * hub.
	 */
	private static final String PREFIX = " contact ";

	private final String hub;

	private final HazelcastInstance instance;

	private final InstanceMembership membership;

	private final IExecutorService executor;

	public MemberContacts(String hub, HazelcastInstance instance, InstanceMembership membership) {
		this.hub = hub;
		this.instance = instance;
		this.membership = membership;
		this.executor = instance.getExecutorService(HubObjects.executor(hub, Lane.CONTROL));
	}

	/**
	 * Make the connection details of this hub available to other members, until the
	 * returned registration is closed.
	 */
	public Registration publish(Contact contact) {
		byte[] bytes = new WireWriter(64).writeInt(contact.port()).writeBytes(contact.secret()).toByteArray();
		ContactReply reply = new ContactReply(Batch.messagesToBytes(List.of(bytes)));
		ConcurrentMap<String, Object> userContext = this.instance.getUserContext();
		userContext.put(HubObjects.inbox(PREFIX + this.hub), reply);
		return () -> userContext.remove(HubObjects.inbox(PREFIX + this.hub), reply);
	}

	@Override
	public String local() {
		return this.membership.local();
	}

	@Override
	public boolean isMember(String member) {
		return this.membership.members().contains(member);
	}

	@Override
	public CompletionStage<@Nullable Contact> lookUp(String member) {
		Member current = this.membership.member(member);
		return (current != null) ? ask(current) : CompletableFuture.completedStage(null);
	}

	@SuppressWarnings("unchecked")
	private CompletionStage<@Nullable Contact> ask(Member member) {
		byte[] request = new Batch(PREFIX + this.hub, local(), 0, Lane.CONTROL, List.of()).toBytes();
		try {
			return ((CompletionStage<byte @Nullable []>) this.executor.submitToMember(new BatchTask(request), member))
				.thenApply((reply) -> read(member, reply));
		}
		catch (RuntimeException ex) {
			return CompletableFuture.failedStage(ex);
		}
	}

	private static @Nullable Contact read(Member member, byte @Nullable [] reply) {
		List<byte[]> replies = (reply != null) ? Batch.messagesFromBytes(reply) : List.of();
		if (replies.isEmpty()) {
			return null;
		}
		WireReader reader = new WireReader(replies.get(0));
		return new Contact(member.getAddress().getHost(), reader.readInt(), reader.readBytes());
	}

}
