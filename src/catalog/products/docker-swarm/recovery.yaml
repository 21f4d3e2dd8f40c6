hasVotingNodes: true
settings:
  port: 2377
phrases:
  units: docker.service
  config_files: /etc/docker/daemon.json
  data_key: '[^#]*data-root'
  default_dir: /var/lib/docker
  # The data directory also holds images, containers and volumes.
  to_copy: '{{data_dir}}/swarm'
  make_subdirectory: '[ -d {{to_copy}} ] || install -d -m 700 -o {{owner}} {{to_copy}}; '
  holds: raft
  status: docker node ls --format 'manager status {{ .ManagerStatus }}' 2>&1 | grep -m1 'status Leader'
  status_shows: status Leader
  health: '{{status}}'
  healthy: status Leader
sources:
  admin:
    title: Administer and maintain a swarm of Docker Engines
    publisher: Docker
    year: 2025
    url: https://docs.docker.com/engine/swarm/admin_guide/
runbooks:
  - scenario: quorum-lost
    summary: Start the old majority of managers. If it is permanently lost, make one survivor the only manager, and promote other nodes.
    sources: [admin]
    dataLoss: None if the old majority starts. Otherwise changes to services, secrets and configs that {{survivor.name}} had not received. Containers keep running.
    preconditions:
      - The topology lists the managers only.
      - With autolock, the unlock key is available.
    never:
      - Do not copy the raft folder from one manager to another; it is specific to one node.
      - Do not run --force-new-cluster on two managers.
    steps:
      - action: Print when {{name}} last wrote its Raft log. Swarm reports no position without a leader, so this is an estimate; the highest should be topology.leader
        purpose: compare
        for: healthy
        command: '{{last_write}}'
        expect: 'position '
      - use: restart_lost
      - use: wait
      - use: stop
        action: Stop Docker on {{name}}, so that the swarm state can be backed up
        command: systemctl stop docker.socket {{service}}
        danger: This node's containers stop; containers on other nodes keep running.
      - use: copy
      - action: Start Docker on {{name}} again
        purpose: change
        command: '{{start}}'
        check: "docker info --format 'manager here {{ .Swarm.ControlAvailable }}' 2>&1 | grep 'here true'"
        expect: here true
        danger: None.
        starts: own-data
      - action: Make {{name}} the only manager
        purpose: lossy-recovery
        command: docker swarm init --force-new-cluster --advertise-addr {{address}}:{{port}}
        check: '{{status}}'
        expect: '{{status_shows}}'
        danger: The other managers are removed from the swarm; workers stay.
        loses: Changes to services, secrets and configs that {{name}} had not received.
      - action: Print the join command for the managers that replace {{lost_list}}; on surviving managers, run docker swarm leave --force first
        purpose: diagnose
        command: docker swarm join-token manager | grep -o 'docker swarm join --token .*'
        expect: docker swarm join --token
