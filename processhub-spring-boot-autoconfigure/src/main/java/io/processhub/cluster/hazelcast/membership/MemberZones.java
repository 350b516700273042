/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.membership;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import com.hazelcast.cluster.Member;
import com.hazelcast.config.ConfigAccessor;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.config.PartitionGroupConfig;
import com.hazelcast.config.PartitionGroupConfig.MemberGroupType;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.internal.partition.membergroup.DefaultMemberGroup;
import com.hazelcast.internal.partition.membergroup.SingleMemberGroupFactory;
import com.hazelcast.spi.discovery.AbstractDiscoveryStrategy;
import com.hazelcast.spi.discovery.DiscoveryNode;
import com.hazelcast.spi.discovery.DiscoveryStrategy;
import com.hazelcast.spi.discovery.impl.DefaultDiscoveryService;
import com.hazelcast.spi.discovery.integration.DiscoveryServiceSettings;
import com.hazelcast.spi.partitiongroup.MemberGroup;
import com.hazelcast.spi.partitiongroup.PartitionGroupMetaData;
import com.hazelcast.spi.partitiongroup.PartitionGroupStrategy;
import org.jspecify.annotations.Nullable;

import org.springframework.util.StringUtils;

import io.processhub.cluster.hazelcast.MemberNodeContext;

/**
 * Makes Hazelcast place the backups of a partition in other zones than its owner.
 * <p>
 * Hazelcast's own {@code ZONE_AWARE} grouping cannot be enabled in a running cluster:
 * members with different partition group settings cannot join, and a member without a
 * zone stops all migrations. This class therefore selects {@code SPI} groups only while
 * Hazelcast creates its group factory, and restores {@code PER_MEMBER} before the member
 * joins. Only the factory of the oldest member takes effect.
 */
public final class MemberZones implements MemberNodeContext.Callback {

	public static final String ZONE = "processhub.zone";

	/**
	 * The zone that Hazelcast's discovery reports if it lacks the permission to look it
	 * up.
	 */
	private static final String UNKNOWN = "unknown";

	private volatile boolean active;

	private boolean groupsEnabled;

	private MemberGroupType groupType = MemberGroupType.PER_MEMBER;

	/**
	 * Return the configured zone of a member, or else the zone that its discovery has
	 * reported.
	 * @return the zone, or {@code null} if the member has none
	 */
	static @Nullable String of(Member member) {
		String configured = member.getAttribute(ZONE);
		if (configured != null) {
			return configured;
		}
		String found = member.getAttribute(PartitionGroupMetaData.PARTITION_GROUP_ZONE);
		return (StringUtils.hasText(found) && !UNKNOWN.equals(found)) ? found : null;
	}

	private static Collection<MemberGroup> group(Collection<? extends Member> members) {
		Map<Object, MemberGroup> groups = new LinkedHashMap<>();
		for (Member member : members) {
			String zone = of(member);
			groups.computeIfAbsent((zone != null) ? zone : member, (key) -> new DefaultMemberGroup()).addMember(member);
		}
		// Group by zone only if that gives several groups. Backups are placed in another
		// group than their owner, so a single group would have no backups at all.
		return (groups.size() > 1 && groups.size() < members.size()) ? groups.values()
				: new SingleMemberGroupFactory().createMemberGroups(members);
	}

	/**
	 * Return whether the member was constructed with groups by zone.
	 */
	public boolean isActive() {
		return this.active;
	}

	@Override
	public void beforeClusterServices(Node node) {
		PartitionGroupConfig groups = node.getConfig().getPartitionGroupConfig();
		JoinConfig join = ConfigAccessor.getActiveMemberNetworkConfig(node.getConfig()).getJoin();
		// Keep the partition groups and the discovery service of the application.
		// Auto-detection would mistake the grouping for a detected discovery strategy.
		this.active = (!groups.isEnabled() || groups.getGroupType() == MemberGroupType.PER_MEMBER)
				&& join.getDiscoveryConfig().getDiscoveryServiceProvider() == null && !join.isAutoDetectionEnabled();
		if (this.active) {
			this.groupsEnabled = groups.isEnabled();
			this.groupType = groups.getGroupType();
			groups.setEnabled(true).setGroupType(MemberGroupType.SPI);
			join.getDiscoveryConfig().setDiscoveryServiceProvider(GroupingDiscoveryService::new);
		}
	}

	@Override
	public void afterClusterServices(Node node) {
		if (this.active) {
			node.getConfig().getPartitionGroupConfig().setEnabled(this.groupsEnabled).setGroupType(this.groupType);
			ConfigAccessor.getActiveMemberNetworkConfig(node.getConfig())
				.getJoin()
				.getDiscoveryConfig()
				.setDiscoveryServiceProvider(null);
		}
	}

	/**
	 * Discovers members with the configured strategies, but offers the grouping by zone
	 * to Hazelcast's {@code SPI} group factory.
	 */
	private static final class GroupingDiscoveryService extends DefaultDiscoveryService {

		private final DiscoveryStrategy grouping;

		GroupingDiscoveryService(DiscoveryServiceSettings settings) {
			super(settings);
			this.grouping = new AbstractDiscoveryStrategy(settings.getLogger(), Map.of()) {

				@Override
				public Iterable<DiscoveryNode> discoverNodes() {
					return List.of();
				}

				@Override
				public PartitionGroupStrategy getPartitionGroupStrategy(Collection<? extends Member> members) {
					return () -> group(members);
				}

			};
		}

		@Override
		public Iterable<DiscoveryStrategy> getDiscoveryStrategies() {
			return List.of(this.grouping);
		}

	}

}
